#!/usr/bin/env bash
# Copies a tenant's records and document numbers from one PostgreSQL database to another, and deletes nothing.
# OLD and NEW are the URLs of the databases, and TENANT is the tenant's name, with each apostrophe doubled.
#
# Before you run this script:
# 1. If you use one-time tokens, set idempotent.http.token.keys (docs/operations/security.md#token-signing-keys).
#    Otherwise each database generates its own secret, and the new one rejects the tenant's tokens. If you use the old
#    database's generated secret as a key, its tokens stay valid, but those of other databases do not.
# 2. Create the library's tables in the new database (docs/operations/tables.md#creating-the-tables).
# 3. Stop the tenant's requests, messages and jobs. Reload the console's list of running calls until it has none of
#    this tenant.
# Steps 4 and 5 are at the end of this file.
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

# After you have run this script:
# 4. Check that both databases count the same rows for the tenant. Then delete the rows from the old database, or the
#    tenant's calls in doubt are reconciled there, too. These commands need the same variables as the script:
#      psql "$OLD" -c "DELETE FROM idempotency_reservation WHERE tenant_id = '=$TENANT'"
#      psql "$OLD" -c "DELETE FROM idempotency_series WHERE tenant_id = '=$TENANT'"
# 5. Route the tenant to the new database, restart all nodes, and let the tenant's work resume. Redis needs no change.
