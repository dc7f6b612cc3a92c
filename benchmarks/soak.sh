#!/bin/sh
exec sh "$(dirname "$0")/bench.sh" soak "$@"
