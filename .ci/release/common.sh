# shellcheck shell=bash
# The functions that the release scripts share. They expect the repository's root as the working directory.

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

require_programs() {
  local program
  for program in "$@"; do
    command -v "$program" >/dev/null || fail "Install $program. docs/internals/releasing.md lists the packages."
  done
}

require_url_and_key() {
  [[ ${PROJECT_URL:-} =~ ^https://[[:alnum:].:-]+(/[[:alnum:]._~-]+)+$ && $PROJECT_URL != *.git ]] ||
    fail "Set PROJECT_URL to the public repository, as https://HOST/OWNER/NAME without a final slash or .git."
  [[ -n ${GPG_KEY:-} ]] || fail "Set GPG_KEY to the fingerprint of the signing key. See: gpg --list-secret-keys"
}

# pom_value POM PATH prints the text at an XPath below <project>, or nothing.
pom_value() {
  sed 's/ xmlns="[^"]*"//' "$1" | xmllint --nonet --xpath "normalize-space(/project/$2)" -
}

# files_with -e TEXT... prints the tracked files that have one of the texts, except those that describe earlier releases.
files_with() {
  git grep -IlzF "$@" -- ':!CHANGELOG.md' ':!*/src/test/golden/*/*'
}

sign() {
  gpg --yes --armor --local-user "$GPG_KEY" --detach-sign "$1"
}
