# Valkey, which takes clients of other hosts without a password, as the published image does.
case $1 in -* | *.conf) set -- valkey-server "$@" ;; esac
[ "$1" = valkey-server ] || exec "$@"
# shellcheck disable=SC2086
exec "$@" --protected-mode no ${VALKEY_EXTRA_FLAGS-}
