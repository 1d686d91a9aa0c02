#!/bin/sh -e
# Begins the entry point of each stand-in. The lines of its server follow.

# Prints the first of these variables that is set, or else the file that its twin with the ending _FILE names.
setting() {
  for name; do
    eval "value=\${$name-} file=\${${name}_FILE-}"
    [ -z "$file" ] || value=$(cat "$file")
    [ -z "$value" ] || { printf %s "$value" && return; }
  done
}

# Runs the user's scripts of a first start. The arguments are a client that reads statements from its input.
run_init_scripts() {
  for script in /docker-entrypoint-initdb.d/*; do
    case $script in
      *.sh) if [ -x "$script" ]; then "$script"; else . "$script"; fi ;;
      *.sql) "$@" <"$script" ;;
      *.sql.gz) gunzip -c "$script" | "$@" ;;
    esac
  done
}

# usage: leave_root DATA_FOLDER COMMAND...   Root hands the folder to the server's user, and begins again as that user.
leave_root() {
  [ "$(id -u)" = 0 ] || return 0
  chown -R 999:999 "$1"
  shift
  exec setpriv --reuid=999 --regid=999 --clear-groups "$0" "$@"
}

