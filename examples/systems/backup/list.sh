#!/usr/bin/env bash
set -euo pipefail
source ./s3.sh

last= page='<IsTruncated>true'
while [[ $page == *'<IsTruncated>true'* ]]; do
  page=$(s3 "?marker=db1%2F$last&prefix=db1%2F")
  for last in $(tr '<' '\n' <<<"$page" | sed -n 's|^Key>db1/||p'); do echo "$last"; done
done
