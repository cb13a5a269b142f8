#!/usr/bin/env bash
# Copies a tenant's records and document numbers from one PostgreSQL database to another, and deletes nothing.
# OLD and NEW are the URLs of the databases, and TENANT is the tenant's name, with each apostrophe doubled.
# Stop the tenant's work first, as docs/operations/runbooks.md#moving-a-tenant says.
set -euo pipefail
: "${OLD:?}" "${NEW:?}" "${TENANT:?}"

# Fencing tokens are made of ids, so the new table's ids must be greater than all of the old table's.
LAST=$(psql "$OLD" -Atc "SELECT nextval(pg_get_serial_sequence('idempotency_reservation', 'id'))")
psql "$NEW" -c "SELECT setval(s, GREATEST(nextval(s), $LAST))
  FROM pg_get_serial_sequence('idempotency_reservation', 'id') s"

# The tables store = in front of a tenant's name.
FIELDS="digest, tenant_id, operation, key_text, state, owner, fingerprint, attempt, reserved_at, lease_until,
  expires_at, handled_at, result, failure_note, recovery, doubt_at, doubt_reason, asked, ask_at, verdict_note,
  fingerprint_by_name, of_method"
psql "$OLD" -c "COPY (SELECT $FIELDS FROM idempotency_reservation WHERE tenant_id = '=$TENANT') TO STDOUT" |
  psql "$NEW" -c "COPY idempotency_reservation ($FIELDS) FROM STDIN"
psql "$OLD" -c "COPY (SELECT * FROM idempotency_series WHERE tenant_id = '=$TENANT') TO STDOUT" |
  psql "$NEW" -c "COPY idempotency_series FROM STDIN"
