# Needs restic 0.18 or later. With `forget --keep-last 1 --prune` as one command, 0.18.1 breaks SP-3.
keep: 1
jobs: 2
env:
  RESTIC_REPOSITORY: s3:$AWS_ENDPOINT_URL/$BUCKET/db1
  RESTIC_PASSWORD: example-password
setup: restic init
backup: test -n "$(ls -A "$SOURCE")" && restic backup "$SOURCE" && restic forget --keep-last 1 && restic prune
list: set -o pipefail; restic --no-lock list snapshots | cut -c -8
restore: restic --no-lock restore "$SNAPSHOT" --target "$DESTINATION"
unlock: restic unlock --remove-all
