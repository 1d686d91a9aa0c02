# Installs the tools of tools.txt, each at most once in a run.

# The names of the tools that this run uses.
all_tools() {
  awk -v whole="$whole" '!/^(#|$)/ && (whole || $5 != "--all") { print $1 }' "$root/.ci/tools.txt"
}

# Whether these programs are on the PATH. A name that begins with a slash is a file.
are_present() {
  local name
  for name; do
    if [[ $name == /* ]]; then [ -e "$name" ]; else type -P "$name" >/dev/null; fi || return
  done
}

from_apt() {
  local packages=$1 programs=$2 apt=(apt-get -qq -o DPkg::Lock::Timeout=300)
  ! are_present $programs || return 0
  [ -e "$work/apt-lists" ] || { download "${apt[@]}" update && touch "$work/apt-lists"; } || return
  # Only the download is limited, since an installation that is cut off makes all later ones fail.
  download "${apt[@]}" install -y --no-install-recommends --download-only $packages &&
    DEBIAN_FRONTEND=noninteractive "${apt[@]}" install -y --no-install-recommends $packages
}

# Checks depend on the pinned releases, so programs on the PATH are taken only where there is no micromamba.
from_conda() {
  local packages=$1 programs=$2 prefix=$work/conda/${1%%[= ]*} program
  if ! are_present micromamba && are_present $programs; then return 0; fi
  download micromamba create -q -y -p "$prefix" -c conda-forge $packages || return
  mkdir -p "$work/bin"
  for program in $programs; do ln -s "$prefix/bin/$program" "$work/bin/"; done
}

install_tool() {
  local tool=$1 source packages programs record=$work/tool-$1
  read -r _ source packages programs _ < <(grep "^$tool " "$root/.ci/tools.txt") || fail "$tool is not in .ci/tools.txt"
  # Stages run side by side, and installers cannot. A service that a package starts must not inherit the lock.
  [ -e "$record.installed" ] || {
    flock 9
    if [ ! -e "$record.output" ]; then
      "from_$source" "${packages//,/ }" "${programs//,/ }" >"$record.output" 2>&1 9>&- &&
        are_present ${programs//,/ } && touch "$record.installed"
    fi
  } 9>"$work/$source.lock"
  [ -e "$record.installed" ] || { tail -n 20 "$record.output" && false; }
}
