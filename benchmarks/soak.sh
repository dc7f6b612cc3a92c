#!/bin/sh
# A short form of: sh benchmarks/bench.sh soak
exec sh "$(dirname "$0")/bench.sh" soak "$@"
