# Needs Borg 1.2. With `--encryption keyfile`, the key would be lost with the machine, unless it is `keptElsewhere`.
store: folder
keep: 1
restores: [modes, links, empty-folders]
env:
  BORG_REPO: $BACKUP_DIR/repo
  BORG_PASSPHRASE: example-password
  BORG_SELFTEST: disabled
setup: borg init --encryption repokey
backup: |
  set -e
  test -n "$(ls -A "$SOURCE")"
  borg create "::$(date +%F-%H%M%S)" "$SOURCE"
  borg prune --keep-last 1
  borg compact
list: borg list --short
restore: cd "$DESTINATION" && borg extract "::$SNAPSHOT"
