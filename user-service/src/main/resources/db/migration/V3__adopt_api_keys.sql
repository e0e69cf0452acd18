-- An API key whose administrator has lost that role is orphaned: its expires_at moves to the end of
-- the time for an adoption. An adoption makes another administrator its creator_id.
alter table api_key
    add column orphaned_at        timestamptz, -- null while the key has an administrator
    add column planned_expires_at timestamptz, -- the expires_at that an adoption restores
    add column adopted_at         timestamptz,
    add column adopted_by         text; -- the name of the administrator
