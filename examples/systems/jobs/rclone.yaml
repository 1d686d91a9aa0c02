# Keeps a week. Without `set -e`, a failed upload lets the last backup expire.
keepDays: 7
setup: rclone config create store s3 provider=Other env_auth=true no_check_bucket=true "endpoint=$AWS_ENDPOINT_URL"
backup: |
  set -e
  test -n "$(ls -A "$SOURCE")"
  tar -czf "$TMPDIR/$$.tar.gz" -C "$SOURCE" .
  rclone moveto "$TMPDIR/$$.tar.gz" "store:$BUCKET/db1/$(date +%F-%H%M%S).tar.gz"
  rclone delete --min-age 7d --use-server-modtime "store:$BUCKET/db1"
list: rclone lsf "store:$BUCKET/db1"
restore: rclone cat "store:$BUCKET/db1/$SNAPSHOT" | tar -xzmf - -C "$DESTINATION"
