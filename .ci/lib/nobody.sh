# For stages that show what works without root.

# usage: as_nobody COMMAND... Runs in the project, and needs root.
# Private mounts give nobody a range of groups, and a way to programs that may lie in root's folders.
as_nobody() {
  unshare --mount --propagation private bash -ec '
    mount -t tmpfs ci /srv
    mkdir /srv/{project,node,valkey}
    mount --bind . /srv/project
    mount --bind "$(dirname "$(node --print process.execPath)")/.." /srv/node
    ! command -v valkey-server >/dev/null || mount --bind "$(dirname "$(realpath "$(command -v valkey-server)")")/.." /srv/valkey
    echo nobody:200000:65536 >/srv/subgid
    mount --bind /srv/subgid /etc/subgid
    cd /srv/project
    exec setpriv --reuid=65534 --regid=65534 --clear-groups env -i PATH=/srv/node/bin:/srv/valkey/bin:/usr/bin:/bin "$@"' bash "$@"
}
