-- What keep-accounts.sql needs from the database `users` that a restore replaces. The rows are JSON, because the restored
-- database may have the schema of an older version.
select 'user_account' as source, to_jsonb(it) as content from user_account it
union all select 'deletion', to_jsonb(it) from user_change it where not exists (select from user_account where id = it.id)
union all select 'former_mailbox', to_jsonb(it) from former_mailbox it
union all select 'two_factor', to_jsonb(it) from two_factor it
union all select 'passkey', to_jsonb(it) from passkey it
union all select 'provider_link', to_jsonb(it) from provider_link it
union all select 'marketing_decision', to_jsonb(it) from marketing_decision it
union all select 'role_change', to_jsonb(it) from role_change it
union all select 'api_key', to_jsonb(it) from api_key it
union all select 'token_revocation', to_jsonb(it) from token_revocation it
union all select 'ended_login', to_jsonb(it) from refresh_family it where ended_at is not null
union all select 'valid_token', to_jsonb(token_hash) from refresh_token where spent_at is null
union all select 'valid_token', to_jsonb(token_hash) from email_token
union all select 'valid_token', to_jsonb(token_hash) from staff_invitation
union all select 'valid_signing_key', to_jsonb(kid) from signing_key where retired_at is null
union all select 'open_data_loss', to_jsonb(id) from database_data_loss where resolved_at is null
union all select 'heartbeat', to_jsonb(max(written_at)) from database_heartbeat
