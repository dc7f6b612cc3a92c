#!/bin/sh
# Starts four nodes on this machine, puts a load on them and checks what came of it. All flags: sh examples/cluster.sh --help
exec sh "$(dirname "$0")/../benchmarks/bench.sh" cluster "$@"
