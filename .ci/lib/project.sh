# For stages that use the packed kit in a project of their own, as users do.

# Sets $tarball. The kit is packed once in a run.
pack() {
  compgen -G "$work/tabletproof-*.tgz" >/dev/null || (cd "$root" && npm run --silent package -- --silent --pack-destination "$work")
  tarball=$(echo "$work"/tabletproof-*.tgz)
}

# Changes to a new project that has the tarball and these packages, in the releases that the repository uses.
enter_project() {
  local name packages=()
  pack
  for name; do packages+=("$name@$(node --print "require('$root/node_modules/$name/package.json').version")"); done
  mkdir "$scratch/project"
  cd "$scratch/project"
  # Without this file, npm would install into whatever folder above has one.
  echo '{ "type": "module" }' >package.json
  download npm install --prefer-offline --no-audit --no-fund --loglevel=error "$tarball" "${packages[@]}"
}

# usage: ends_with CODE ARGUMENT... Runs the project's tabletproof.
ends_with() {
  expect_exit "$1" node_modules/.bin/tabletproof "${@:2}"
}

# usage: conforms SYSTEM [OPTION...]. The driver that `init` writes must conform.
conforms() {
  ends_with 0 init "$1"
  ends_with 0 certify --target "system:conformance/$1/$1.ts" --runs 1 --out "$1" "${@:2}"
}

# usage: violates SYSTEM PROPERTY EDIT [OPTION...]. That driver, edited by sed, must violate the property in at most six steps.
violates() {
  local system=$1 property=$2 edit=$3
  sed -E "$edit" "conformance/$system/$system.ts" >"$property.ts"
  ends_with 1 certify --target "system:$property.ts" --runs 1 --bail --out "$property" "${@:4}"
  node --eval "assert(require('./$property/counterexamples/$property/fixture.json').scenario.steps.length <= 6)"
}

# Stages that install other releases of Node.js call this first.
needs_node_releases() {
  [ "$(uname -sm)" = 'Linux x86_64' ] || skip_stage node-releases 'they are installed only on Linux on x86-64'
}
