-- The provider's refresh token, encrypted. It is kept only to end the link at the provider, and is
-- absent if the provider has issued none, or needs none for that.
alter table provider_link add column sealed_token text;

-- Links that the shop has deleted, until their provider has ended them, too.
create table provider_unlink (
    issuer       text        not null,
    subject      text        not null,
    provider     text        not null,
    sealed_token text,
    requested_at timestamptz not null,
    due_at       timestamptz not null,
    constraint provider_unlink_identity_once primary key (issuer, subject)
);
