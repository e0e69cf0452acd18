alter table member
    drop constraint member_role_is_known,
    add constraint member_role_is_known check (role in ('CUSTOMER', 'CELLAR', 'SUPPORT', 'ACCOUNTING', 'ADMIN'));

alter table staff_invitation
    drop constraint staff_invitation_role_is_known,
    add constraint staff_invitation_role_is_known check (role in ('CELLAR', 'SUPPORT', 'ACCOUNTING', 'ADMIN'));

alter table api_key
    add column creator_id uuid, -- the administrator, who may be deleted; null for a key of version 1.0.0
    add column expires_at timestamptz, -- null if the key is valid until it is revoked
    drop constraint api_key_roles_are_allowed,
    add constraint api_key_roles_are_allowed check (roles <@ array['CELLAR', 'SUPPORT', 'ACCOUNTING']);

-- Version 1.0.0 cannot read the new role, and would accept a key after its end.
insert into version_guard (migration, description, query)
values ('V2__add_accounting_and_ends_of_keys.sql',
        'the role ACCOUNTING, or API keys with an end',
        $$select from member where role = 'ACCOUNTING'
          union all select from staff_invitation where role = 'ACCOUNTING'
          union all select from role_change where 'ACCOUNTING' in (old_role, new_role)
          union all select from api_key
                    where 'ACCOUNTING' = any(roles) or expires_at is not null and revoked_at is null$$);
