# Sourced by the scripts that build the frontend.

has_node_26() {
  command -v npm >/dev/null && [[ $(node --version 2>/dev/null) =~ ^v([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge 26 ]
}
