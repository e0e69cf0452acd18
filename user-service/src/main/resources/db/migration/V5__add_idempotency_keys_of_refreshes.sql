-- The SHA-256, in hex, of the Idempotency-Key of the request that spent the token (ADR 77).
alter table refresh_token add column spent_with_key text;
