# shellcheck shell=bash
# Installs the outside programs that tests need; sourced by .ci/run and .ci/full. A program that the machine has is used
# as it is. The others come from conda-forge or from the packages of Debian or Ubuntu, and are kept for the next run.

programs=${XDG_CACHE_HOME:-$HOME/.cache}/winemall/programs
PATH=$programs/bin:$PATH:/usr/sbin

# Tries to provide each of the named programs, and fails if one is still missing.
need() {
  local name result=0
  mkdir -p "$programs/bin"
  for name; do
    provide "$name" >/dev/null || { result=1; echo "$name is missing, and could not be installed." >&2; }
  done
  return "$result"
}

provide() {
  case $1 in
    actionlint) has actionlint || from_conda actionlint=1.7 actionlint ;;
    caddy | haproxy | pgbouncer) has "$1" || unpack_package "$1" "$1" ;;
    chromium) has chromium-headless-shell || has google-chrome || install_packages chromium-headless-shell ;;
    compose) docker compose version 2>/dev/null || has docker-compose || from_conda docker-compose docker-compose ;;
    etcd) has etcd || from_conda etcd etcd ;;
    helm) [[ $(helm version --short 2>/dev/null) == v4.* ]] || from_conda kubernetes-helm=4 helm ;;
    jq) has jq || install_packages jq ;;
    korean-font) [ -n "$(fc-list :lang=ko 2>/dev/null)" ] || install_packages fontconfig fonts-noto-cjk ;;
    kube-apiserver) has kube-apiserver || from_conda kubernetes-server=1.34 kube-apiserver ;;
    kubectl) has kubectl || from_conda kubernetes-client=1.34 kubectl ;;
    moto) has moto_server || from_conda moto=5.1 moto_server ;;
    # The documented configuration includes files from /etc/nginx, so this package is really installed.
    nginx | openssl) has "$1" || install_packages "$1" ;;
    osv-scanner) has osv-scanner || from_conda osv-scanner=2 osv-scanner ;;
    # These programs reject a server that is newer than they are.
    postgresql-client)
      [[ $(pg_dump --version 2>/dev/null) == *") 18."* ]] ||
        from_conda postgresql=18 pg_basebackup pg_dump pg_receivewal pg_restore
      ;;
    promtool) has promtool || unpack_package prometheus promtool || unpack_package promtool promtool ;;
    # The tests run on the major version that the manifests name.
    valkey-server) [[ $(valkey-server --version 2>/dev/null) == *" v=9."* ]] || from_conda valkey-server=9 valkey-server ;;
    *) return 1 ;;
  esac
}

has() {
  command -v "$1" >/dev/null
}

# from_conda PACKAGE PROGRAM...
from_conda() {
  local conda prefix=$programs/${1/=/-}
  conda=$(command -v micromamba || command -v conda) || { echo "Installing $1 needs micromamba or conda." >&2; return 1; }
  rm -rf "$prefix"
  "$conda" create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "$1" &&
    put_on_path "$prefix" "${@:2}"
}

# unpack_package PACKAGE PROGRAM. Installing the package would start its server, so only its libraries are installed.
unpack_package() {
  local libraries directory=$programs/$1
  rm -rf "$directory"
  mkdir "$directory" && update_packages &&
    (cd "$directory" && apt-get -qq -o APT::Sandbox::User=root download "$1" && dpkg-deb --extract ./*.deb .) || return
  libraries=$(dpkg-deb --field "$directory"/*.deb Depends | tr , '\n' | awk '$1 ~ /^lib/ && $1 !~ /^libjs/' | paste -sd ,)
  apt_as_root satisfy "${libraries:-libc6}" && put_on_path "$directory/usr" "$2"
}

# put_on_path PREFIX PROGRAM... The other programs under the prefix must not hide those of the machine.
put_on_path() {
  local name file
  for name in "${@:2}"; do
    file=$(PATH=$1/bin:$1/sbin command -v "$name") && ln -sf "$file" "$programs/bin/" || return
  done
}

install_packages() {
  update_packages && apt_as_root install "$@"
}

update_packages() {
  [ -n "${packages_updated:-}" ] || { apt_as_root update && packages_updated=yes; }
}

# Only a CI machine is changed through sudo.
apt_as_root() {
  local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq --no-install-recommends -o Acquire::Retries=3 -o DPkg::Lock::Timeout=120)
  if [ "$(id -u)" = 0 ]; then
    "${apt[@]}" "$@"
  else
    [ "${CI:-}" = true ] && sudo --non-interactive "${apt[@]}" "$@"
  fi
}
