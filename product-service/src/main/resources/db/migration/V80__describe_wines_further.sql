alter table product
    add column tasting_note    text,
    add column tasting_note_ko text,
    add column pairings        text[] not null default '{}', -- foods, as the merchant entered them
    add column scores          jsonb  not null default '[]'; -- [{"critic", "points", "outOf"}]

-- The photos after the first one. They are apart from product_photo, because the version before
-- expects one row for each product there during a rolling update. That version does not know this
-- table when it deletes a product, so the rows are deleted by the foreign key.
create table further_photo (
    product_id uuid    not null references product (id) on delete cascade,
    position   integer not null,
    type       text    not null,
    content    bytea   not null,
    hash       text    not null generated always as (encode(sha256(content), 'hex')) stored,
    constraint further_photo_once primary key (product_id, position),
    constraint further_photo_follows_the_first check (position > 0),
    constraint further_photo_type_is_known check (type in ('image/jpeg', 'image/png'))
);

create view every_photo as
select product_id, 0 as position, type, content, hash from product_photo
union all
select product_id, position, type, content, hash from further_photo;

-- The updated_at for which the search texts were written with this version's lists of terms. It
-- replaces terms_at, which the version before sets during a rolling update with its shorter lists.
alter table product add column searchable_at timestamptz;
create index product_not_searchable on product (id) where searchable_at is distinct from updated_at;
