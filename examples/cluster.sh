#!/bin/sh
# Starts four nodes on this machine, generates load and verifies the result. All flags: sh examples/cluster.sh --help
exec sh "$(dirname "$0")/../benchmarks/bench.sh" cluster "$@"
