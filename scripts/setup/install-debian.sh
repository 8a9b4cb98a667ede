#!/usr/bin/env bash
# Installs Debian packages, which needs root: `install-debian.sh PACKAGE...`. Their manual pages are left out, because Debian would index
# all pages of the machine again, which takes longer than the installation.
set -euo pipefail

install() {
  DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=600 -o Dpkg::Options::='--path-exclude=/usr/share/man/*' \
    install -y -qq --no-install-recommends "$@" >/dev/null
}
# The list of packages is only fetched if it is missing or too old.
install "$@" 2>/dev/null || { apt-get update -qq >&2 && install "$@"; }
