-- A photo that an import has named for a wine. The row of a stored photo stays as long as its wine,
-- so that a later list does not download it again. There is no reference to product, because the
-- row is written before the import has stored a new wine.
create table photo_download (
    id          bigint generated always as identity primary key, -- in the order of a wine's photos
    import_id   uuid references product_import (id) on delete set null,
    product_id  uuid        not null,
    address     text        not null, -- as the file has it
    host        text        not null, -- empty if the address has none
    state       text        not null,
    attempts    integer     not null default 0,
    due_at      timestamptz not null,
    is_leased   boolean     not null default false, -- due_at is the end of a lease
    failure     text,                 -- a PhotoFailure
    http_status integer,
    hash        text,                 -- of the product_photo that it has added
    constraint photo_download_state_is_known check (state in ('WAITING', 'STORED', 'SKIPPED', 'FAILED')),
    constraint photo_download_failure_has_reason check ((state = 'FAILED') = (failure is not null))
);

-- An address can be too long for an index.
create unique index photo_download_once on photo_download (product_id, md5(address));
create index photo_download_of_import on photo_download (import_id, state);
create index photo_download_waiting on photo_download (host, id) where state = 'WAITING';

-- The photos that staff have uploaded themselves.
create view uploaded_photo as
select product_id, hash
from product_photo photo
where not exists (select from photo_download d where d.product_id = photo.product_id and d.hash = photo.hash);
