# Needs duplicity with boto3. It keeps one chain of a full and an incremental backup.
keep: 1
keepAtMost: 2
jobs: 2
env:
  TARGET: boto3+s3://$BUCKET/db1
  OPTIONS: --no-encryption --num-retries 1 --s3-endpoint-url $AWS_ENDPOINT_URL --current-time $NOW
backup: |
  set -e
  test -n "$(ls -A "$SOURCE")"
  tar -c "$SOURCE" | wc -c; test "$PIPESTATUS" = 0    # duplicity skips unreadable files, and reports success
  duplicity $OPTIONS --full-if-older-than $((NOW - 36 * 3600)) "$SOURCE" "$TARGET"
  duplicity remove-all-but-n-full 1 --force $OPTIONS "$TARGET"
list: set -o pipefail; duplicity collection-status $OPTIONS --log-fd 1 "$TARGET" | awk '/^ (full|inc) / { print $2 }'
restore: duplicity restore $OPTIONS --time "$SNAPSHOT" "$TARGET" "$DESTINATION"
unlock: rm -rf ~/.cache/duplicity    # see examples/systems/found/duplicity-fails-after-a-kill.bug-report.md
