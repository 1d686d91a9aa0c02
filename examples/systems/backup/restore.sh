#!/usr/bin/env bash
set -euo pipefail
source ./s3.sh

s3 "db1/$SNAPSHOT" | tar -xzmf - -C "$DESTINATION"
