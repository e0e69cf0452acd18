-- The tables of product-service, by the module that writes them.

create extension if not exists pg_trgm;
create extension if not exists fuzzystrmatch;

-- Module catalogue

-- Whether the words of a producer's name are part of the wine's name, as in "Château Margaux".
create function names_producer(name text, producer text) returns boolean
    language sql immutable
    return strpos(' ' || lower(name) || ' ', ' ' || lower(producer) || ' ') > 0;

-- The title by which the frontend, orders, emails and files name a wine: "Gaja Barbaresco 2019, 6 × 1.5 L".
-- It always contains the producer and the name, but does not repeat what they share: "Bodegas Muga"
-- and "Muga Rosado" give "Bodegas Muga Rosado". A name that has its year does not get it twice, and
-- neither one bottle of 750 ml nor goods have a size.
create function wine_title(producer text, name text, vintage integer, bottle_ml integer, pack_size integer)
    returns text
    language sql immutable
    return case when producer is null or names_producer(name, producer) then name
                else replace(regexp_replace(producer || E'\n' || name, '(^| )(.+)\n\2( |$)', '\1\2\3', 'i'),
                             E'\n', ' ') end
        || case when vintage is null or strpos(name, vintage::text) > 0 then ''
                else ' ' || vintage::text end
        || case when bottle_ml = 750 and pack_size <= 1 then ''
                else ', ' || case when pack_size > 1 then pack_size::text || ' × ' else '' end
                          || case when bottle_ml < 1000 then bottle_ml::text || ' ml'
                                  else trim_scale(bottle_ml / 1000.0)::text || ' L' end end;

-- The titles by language: in English, and in each language in which the wine has a text. If only the
-- name or only the producer is translated, the two may be in different scripts. The label's texts then
-- tell whether the name includes the producer.
create function wine_titles(producer text, name text, vintage integer, bottle_ml integer, pack_size integer,
                            translations jsonb)
    returns jsonb
    language sql immutable
    return (select jsonb_object_agg(code, wine_title(
                       case when num_nulls(texts ->> 'name', texts ->> 'producer') = 1
                                 and names_producer(name, producer)
                            then null else coalesce(texts ->> 'producer', producer) end,
                       coalesce(texts ->> 'name', name), vintage, bottle_ml, pack_size))
            from jsonb_each(translations || '{"en": {}}') translated (code, texts));

-- What the vintages and sizes of one wine have in common. A name may include its year.
create function wine_family(producer text, name text, vintage integer, type text, region text)
    returns text
    language sql immutable
    return lower(replace(
        producer || '|' || replace(name, coalesce(vintage::text, ''), '') || '|' || type || '|' || region,
        ' ', ''));

-- A wine. Another vintage, size or number of bottles is another product, with its own price and stock.
create table product (
    id                  uuid        primary key,
    name                text        not null,
    producer            text        not null,
    type                text        not null,
    country             text        not null,
    region              text        not null,
    grapes              text[]      not null,
    vintage             integer,
    non_vintage         boolean     not null default false, -- a blend of several years
    bottle_ml           integer     not null default 750,
    pack_size           integer     not null default 1, -- 0 for goods, which have no bottles
    lwin                text,
    sku                 text, -- the merchant's own number
    barcode             text, -- not unique, because vintages often share one
    abv                 numeric(4, 2), -- null if it is not known
    price               bigint      not null,
    status              text        not null default 'PUBLISHED',
    featured            boolean     not null default false,
    for_sale            boolean     not null default true, -- false while the merchant pauses its orders
    description         text,
    tasting_note        text,
    pairings            text[]      not null default '{}', -- foods, as the merchant entered them
    allergens           text,
    ingredients         text,
    energy_kj           integer, -- this and the next three are per 100 ml
    energy_kcal         integer,
    carbohydrate        numeric(5, 2),
    sugars              numeric(5, 2),
    scores              jsonb       not null default '[]', -- [{"critic", "points", "outOf"}]
    translations        jsonb       not null default '{}', -- {"ko": {"name", "tastingNote", …}}
    reorder_point       integer,
    reorder_quantity    integer,
    advertised          boolean     not null default false,
    ad_manager_email    text,
    stock_manager_email text,
    created_at          timestamptz not null,
    updated_at          timestamptz not null,
    title               jsonb       not null generated always as (
        wine_titles(producer, name, vintage, bottle_ml, pack_size, translations)) stored,
    family              text        not null generated always as (
        wine_family(producer, name, vintage, type, region)) stored,
    -- The pack size that the other services know. They assume single bottles until they are notified.
    announced_pack_size integer     not null default 1,
    pack_size_version   bigint      not null default 0,
    -- The module search writes the remaining columns. Their texts have no accents and no capitals.
    search_text         text        not null default '',
    search_description  text        not null default '',
    sort_name           text collate "C" not null default '',
    sort_names          jsonb       not null default '{}', -- the translated names, by language
    searchable_at       timestamptz, -- the updated_at for which they and search_term were written
    constraint product_price_is_positive check (price > 0),
    constraint product_blend_has_no_vintage check (not non_vintage or vintage is null),
    constraint product_bottle_has_a_size check (bottle_ml > 0),
    constraint product_pack_has_bottles check (pack_size > 0 or type = 'GOODS'),
    constraint product_goods_have_no_bottles check (pack_size = 0 or type <> 'GOODS'),
    constraint product_status_is_known check (status in ('DRAFT', 'PUBLISHED', 'ARCHIVED')),
    constraint product_type_is_known
        check (type in ('RED', 'WHITE', 'ROSE', 'SPARKLING', 'DESSERT', 'FORTIFIED', 'GOODS'))
);

create unique index product_sku_once on product (sku) where sku is not null;
create index product_family on product (family);
create index product_featured on product (featured, id);
create index product_price on product (price);
create index product_created_at on product (created_at, id);
create index product_pack_size_to_announce on product (id) where pack_size <> announced_pack_size;

-- A price that a product had until then. The present one is in product.
create table former_price (
    product_id  uuid        not null references product (id),
    ended_at    timestamptz not null,
    price       bigint      not null,
    -- Whether the wine was on sale at this price for at least a day. A cut is shown only after such a
    -- price, so that a mistyped one is not advertised.
    established boolean     not null,
    constraint former_price_pkey primary key (product_id, ended_at)
);

-- The merchant's own photos. They are apart from product, so that lists never read their content.
create table product_photo (
    id         uuid    primary key,
    product_id uuid    not null references product (id),
    position   integer not null, -- from 0
    type       text    not null,
    content    bytea   not null,
    hash       text    not null generated always as (encode(sha256(content), 'hex')) stored,
    -- Smaller copies in the same format, which PhotoResizeJob makes. A copy is null if it would save
    -- nothing.
    is_resized boolean not null default false,
    small      bytea,
    medium     bytea,
    large      bytea,
    constraint product_photo_once_per_position unique (product_id, position),
    constraint product_photo_type_is_known check (type in ('image/jpeg', 'image/png'))
);

create index product_photo_to_resize on product_photo (position) where not is_resized;

-- Module discounts

-- Neither table references product, because staff may delete a wine. Orders keep their own copy of
-- the terms, so any row may change.
create table discount_rule (
    id              uuid        primary key,
    name            jsonb       not null, -- by language
    percent         integer     not null,
    minimum_bottles integer     not null,
    wines           jsonb       not null, -- a WineSelection
    group_id        uuid,                 -- a customer group of user-service; null for all customers
    valid_from      timestamptz,
    valid_until     timestamptz,
    created_at      timestamptz not null,
    constraint discount_rule_percent_is_in_range check (percent between 1 and 100),
    constraint discount_rule_minimum_is_positive check (minimum_bottles > 0),
    constraint discount_rule_ends_after_start check (valid_until >= valid_from)
);

-- A mixed case has no stock of its own: an order reserves its wines.
create table mixed_case (
    id          uuid        primary key,
    name        jsonb       not null, -- by language
    description jsonb,                -- by language
    picture     text,                 -- the name of a shop picture in order-service
    price       bigint      not null,
    parts       jsonb       not null, -- a list of PriceTerms.Part
    archived    boolean     not null,
    created_at  timestamptz not null,
    constraint mixed_case_price_is_positive check (price > 0),
    constraint mixed_case_has_parts check (jsonb_array_length(parts) > 0)
);

-- Module prices

-- A change of many prices. It begins as a preview, and its lines keep the prices that were previewed.
create table price_change (
    id         uuid        primary key,
    rule       jsonb       not null, -- a PriceRule
    created_at timestamptz not null,
    created_by text        not null, -- the name of the member of staff, like applied_by and undone_by
    applied_at timestamptz,
    applied_by text,
    undone_at  timestamptz,
    undone_by  text,
    constraint price_change_is_applied_before_undone check (undone_at is null or applied_at is not null)
);

-- One wine as the preview has found it. There is no reference to product, because staff may delete
-- the wine.
create table price_change_line (
    change_id  uuid    not null references price_change (id) on delete cascade,
    product_id uuid    not null,
    position   integer not null, -- in the order of the wines' names
    title      jsonb   not null, -- by language
    bottle_ml  integer not null,
    pack_size  integer not null,
    old_price  bigint  not null,
    new_price  bigint,           -- null if the rule gives the wine no other price
    outcome    text    not null,
    constraint price_change_line_pkey primary key (change_id, product_id),
    constraint price_change_line_price_is_positive check (new_price > 0),
    constraint price_change_line_outcome_is_known
        check (outcome in ('PLANNED', 'UNCHANGED', 'TOO_LOW', 'TOO_HIGH', 'APPLIED', 'CHANGED_MEANWHILE',
                           'UNDONE', 'KEPT'))
);

-- Module vocabulary

-- The terms that the merchant has added to the built-in lists, or has translated differently.
create table own_term (
    id     uuid primary key,
    kind   text   not null,
    names  jsonb  not null, -- by language
    others text[] not null,
    under  text, -- the English name of the larger region, or of the same grape's usual name
    constraint own_term_kind_is_known check (kind in ('COUNTRY', 'REGION', 'GRAPE', 'FOOD', 'CRITIC'))
);

-- Module search

-- Each search reads all pending entries of these two, so at most 128 kB of them may wait.
create index product_search on product using gin (search_text gin_trgm_ops)
    with (gin_pending_list_limit = 128);
create index product_search_description on product using gin (search_description gin_trgm_ops)
    with (gin_pending_list_limit = 128);
create index product_sort_name on product (sort_name, id);
create index product_not_searchable on product (id) where searchable_at is distinct from updated_at;

-- A word or a few words without blanks: in small letters as spelled, in capitals as pronounced.
create table search_term (
    product_id uuid             not null references product (id),
    term       text collate "C" not null,
    weight     smallint         not null, -- higher for the name than for a grape
    constraint search_term_pkey primary key (product_id, term)
);

create index search_term_term on search_term (term);

-- The terms that any product has or had, among which a mistyped word is looked for. They need not be
-- unique, so that two transactions that bring the same new term do not wait for each other.
create table search_dictionary (
    id   bigint generated always as identity primary key,
    term text collate "C" not null
);

create index search_dictionary_start on search_dictionary (length(term), term);
create index search_dictionary_middle on search_dictionary (length(term), substr(term, length(term) / 3 + 1));
create index search_dictionary_end on search_dictionary (length(term), reverse(term));

-- The terms that are at most one or two edits away from a word. One edit leaves one half of a term as
-- it is, and two edits leave one of its thirds, which they move by one letter at most. So only the
-- terms that share such a part with the word are compared with it (Li, Deng, Wang and Feng: Pass-Join,
-- 2011). No character comes after U+10FFFF.
create function terms_near(word text, edits integer) returns text[]
    language sql stable
    return array(
        select distinct term
        from unnest(array[-2, -1, 0, 1, 2]) longer,
             lateral (select length(word) + longer as letters) whole,
             lateral (select letters / (edits + 1) as part) split,
             lateral (
                 select term from search_dictionary
                 where length(term) = letters
                   and term between left(word, part) and left(word, part) || U&'\+10FFFF'
                 union all
                 select term
                 from unnest(array[-1, 0, 1]) moved,
                      substr(word, part + 1 + moved, letters - 2 * part) middle,
                      search_dictionary
                 where edits = 2 and length(term) = letters
                   and substr(term, length(term) / 3 + 1) between middle and middle || U&'\+10FFFF'
                 union all
                 select term from search_dictionary
                 where length(term) = letters
                   and reverse(term) between left(reverse(word), part)
                                         and left(reverse(word), part) || U&'\+10FFFF'
                 offset 0) alike
        where abs(longer) <= edits and levenshtein_less_equal(term, word, edits) <= edits);

-- Module imports

-- An import of a list of wines (ADR 64). Only the newest ones are retained.
create table product_import (
    id         uuid        primary key,
    status     text        not null,
    -- Rows that add or change a wine and are still in product_import_batch, or were when it was cancelled.
    waiting    integer     not null,
    created    integer     not null default 0,
    changed    integer     not null default 0,
    unchanged  integer     not null,
    skipped    integer     not null,
    as_drafts  boolean     not null, -- whether new wines are held back until the merchant publishes them
    undone     integer     not null default 0,
    kept       integer     not null default 0, -- wines that could not be undone
    -- The rows that have errors or warnings.
    remarks    jsonb       not null,
    started_at timestamptz not null,
    ended_at   timestamptz, -- null while the polling job has work
    constraint product_import_status_is_known
        check (status in ('RUNNING', 'DONE', 'CANCELLED', 'PUBLISHING', 'UNDOING', 'UNDONE'))
);

create unique index product_import_one_runs on product_import ((true)) where ended_at is null;

-- The merchant's answers about the reading of a list, for later lists with the same titles (ADR 84).
create table product_import_answer (
    titles_hash text not null,
    question    text not null,
    answer      text not null,
    constraint product_import_answer_pkey primary key (titles_hash, question)
);

-- Rows that are still to be stored. The transaction that stores them deletes their batch.
create table product_import_batch (
    import_id uuid    not null references product_import (id),
    number    integer not null,
    steps     jsonb   not null,
    constraint product_import_batch_pkey primary key (import_id, number)
);

-- A wine that an import has added or changed. The transaction that undoes this deletes the row.
-- There is no reference to product, because staff may delete the wine.
create table product_import_wine (
    import_id    uuid        not null references product_import (id) on delete cascade,
    product_id   uuid        not null,
    former_cells jsonb,                -- the cells that were changed; null for a new wine
    -- Those cells, and those of the wine's size, as the import has left them; null for a new wine.
    stored_cells jsonb,
    fingerprint  text        not null, -- of the wine as the import has left it
    held_back    boolean     not null, -- a draft only because of as_drafts
    stored_at    timestamptz not null,
    kept_reason  text,                 -- a KeptWine.Reason
    constraint product_import_wine_pkey primary key (import_id, product_id)
);

-- A row of an import that lacks something which every wine needs (ADR 102). It is not a product yet.
create table product_import_draft (
    id        uuid  primary key, -- the id that its wine will have
    import_id uuid  references product_import (id) on delete set null,
    step      jsonb not null,    -- an ImportStep
    photos    jsonb not null,    -- the addresses, which are downloaded once it is a wine
    remarks   jsonb not null     -- its errors name the fields that it lacks
);

create index product_import_draft_import on product_import_draft (import_id);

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
    constraint photo_download_failed_has_a_failure check ((state = 'FAILED') = (failure is not null))
);

-- An address can be too long for an index.
create unique index photo_download_once on photo_download (product_id, md5(address));
create index photo_download_import on photo_download (import_id, state);
create index photo_download_waiting on photo_download (host, id) where state = 'WAITING';

-- The photos that staff have uploaded themselves.
create view uploaded_photo as
select product_id, hash
from product_photo photo
where not exists (select from photo_download d where d.product_id = photo.product_id and d.hash = photo.hash);

-- Module stock

-- The units of a product. A transaction locks this row before it changes the row, or a hold, an
-- allotment or an earmark of the product. Rows are locked in the order of their ids.
create table stock (
    product_id       uuid    primary key references product (id),
    on_hand          integer not null,
    held             integer not null default 0,
    waiting          integer not null default 0, -- the number of backorders
    backorder_seq    bigint  not null default 0, -- the last sequence number in the backorder queue
    -- Units that were free when the first backorder came. They stay for sale; later ones go to backorders.
    open_units       integer not null default 0,
    -- Whether the product is published and for sale. If not, new orders get no units.
    for_sale         boolean not null default true,
    on_sale_at       timestamptz, -- when the wine was last put on sale; null if it has never been off sale
    had_earmark      boolean not null default false, -- a sale was planned, and its page still shows the wine
    version          bigint  not null default 0, -- of the product's last event in product.events
    -- Units that paid orders lack, because they were sold at the POS. See Deficit.
    missing          integer not null default 0,
    short_orders     uuid[]  not null default '{}',
    shortage_version bigint  not null default 0,
    constraint stock_missing_is_not_negative check (missing >= 0),
    constraint stock_held_within_on_hand check (held >= 0 and held <= on_hand),
    constraint stock_waiting_is_not_negative check (waiting >= 0),
    constraint stock_open_units_are_not_negative check (open_units >= 0)
);

-- One order's units of one product. Rows are never deleted, because an ended hold is the
-- tombstone that rejects a late reservation.
-- There is no reference to product, because an order may request one that does not exist.
create table stock_hold (
    order_id           uuid        not null,
    product_id         uuid        not null,
    customer_id        uuid,       -- null if ReleaseStock arrived before ReserveStock
    sale_id            uuid,       -- the sale from whose allotment the units were drawn
    command_id         text        not null,
    quantity           integer     not null,
    state              text        not null,
    title              jsonb,      -- of the product at that moment, by language
    unit_price         bigint,     -- of the product at that moment
    expires_at         timestamptz,
    backorder_seq      bigint,     -- the sequence number in the backorder queue
    wait_until         timestamptz,
    hold_after_backorder bigint,   -- in milliseconds, from when the backorder is filled
    announced_position integer,
    reason             text,       -- of a rejection
    available          integer,    -- at the time of a rejection
    -- Units that were removed from a paid order: restocked, or written off.
    restocked          integer     not null,
    written_off        integer     not null,
    -- Whether the order was sent or collected, and the version of the order that says so.
    sent               boolean     not null default false,
    sent_at            timestamptz, -- null if a repair has set sent
    order_version      bigint      not null default 0,
    created_at         timestamptz not null,
    updated_at         timestamptz not null,
    constraint stock_hold_pkey primary key (order_id, product_id),
    constraint stock_hold_quantity_is_positive check (quantity > 0),
    constraint stock_hold_removed_within_quantity
        check (restocked >= 0 and written_off >= 0 and restocked + written_off <= quantity),
    constraint stock_hold_state_is_known
        check (state in ('HELD', 'BACKORDERED', 'REJECTED', 'COMMITTED', 'RELEASED', 'EXPIRED',
                         'RETURNED', 'SOLD_AT_POS')),
    constraint stock_hold_held_has_an_end check (state <> 'HELD' or expires_at is not null),
    constraint stock_hold_backorder_has_a_sequence check (state <> 'BACKORDERED' or backorder_seq is not null)
);

create index stock_hold_held on stock_hold (product_id, expires_at) where state = 'HELD';
create index stock_hold_backorders on stock_hold (product_id, backorder_seq) where state = 'BACKORDERED';
create index stock_hold_sale on stock_hold (sale_id) where sale_id is not null;
-- With stock_hold_held and stock_hold_backorders, this index covers all holds of a product.
create index stock_hold_settled on stock_hold (product_id, state, sent, sent_at)
    where state not in ('HELD', 'BACKORDERED');

-- Every change of on_hand, which is the sum of its movements.
create table stock_movement (
    id          bigint generated always as identity,
    product_id  uuid        not null references product (id),
    kind        text        not null,
    quantity    integer     not null, -- what on_hand changed by
    reference   text        not null, -- the receipt's, or the order's id
    reason      text,                 -- of a correction: units were counted wrong, broken or found
    at          timestamptz not null,
    recorded_by text,                -- the name of the member of staff or of the API key
    -- Movements are only read by product.
    constraint stock_movement_pkey primary key (product_id, id),
    constraint stock_movement_once_per_reference unique (product_id, kind, reference),
    constraint stock_movement_kind_is_known
        check (kind in ('INITIAL', 'RECEIVED', 'SOLD', 'RETURNED', 'CORRECTED', 'POS', 'SHORT')),
    constraint stock_movement_has_its_direction
        check (case kind
                   when 'SOLD' then quantity < 0
                   when 'POS' then quantity < 0
                   when 'SHORT' then quantity <> 0
                   when 'INITIAL' then quantity >= 0
                   when 'CORRECTED' then quantity <> 0 and reason is not null
                   else quantity > 0
               end)
);

-- The scheduled audit queries the recently changed rows. A BRIN index serves that query, and adds almost
-- no cost to a write.
create index stock_hold_updated_at on stock_hold using brin (updated_at)
    with (pages_per_range = 32, autosummarize = on);
create index stock_movement_at on stock_movement using brin (at)
    with (pages_per_range = 32, autosummarize = on);

-- The totals of a product's movements up to an id. Movements are inserted under the lock of the stock
-- row, so those of one product commit in the order of their ids. Any row may be deleted, and is then
-- computed again.
create table stock_ledger_checkpoint (
    product_id uuid   primary key references product (id) on delete cascade,
    through_id bigint not null,
    movements  bigint not null,
    units      bigint not null
);

-- The totals of each product's ledger: its checkpoint and the movements after it.
create view stock_ledger_total as
select s.product_id,
       coalesce(c.movements, 0) + later.movements as movements,
       coalesce(c.units, 0) + later.units as units
from stock s
left join stock_ledger_checkpoint c using (product_id)
cross join lateral (
    select count(*) as movements, coalesce(sum(quantity), 0) as units
    from stock_movement m
    -- With an upper bound the planner expects few rows, and uses the primary key even for a bestseller.
    where m.product_id = s.product_id and m.id > coalesce(c.through_id, 0) and m.id <= 9223372036854775807) later;

-- The one allotment that each sale has or had, and its requests that were rejected. Rows are never
-- deleted, so that a duplicate command gets its earlier reply.
create table stock_allotment (
    sale_id     uuid        not null,
    command_id  text        not null, -- of AllotStock; for FORGONE, of ReturnAllotment
    state       text        not null,
    product_id  uuid,                 -- only for OPEN and RETURNED, like price and remaining
    quantity    integer,              -- allotted or rejected units; null for FORGONE
    price       bigint,
    remaining   integer,              -- units that no order has drawn; for RETURNED, those that were returned
    available   integer,              -- at the time of a rejection
    -- Units that were removed from an open sale: returned, or written off. quantity is without them.
    returned    integer     not null,
    written_off integer     not null,
    taken       integer     not null, -- sold at the POS; quantity is without them
    restored    integer     not null, -- of taken, those returned; they are in quantity again
    -- Units that a sale wrote off when the POS had just taken them. They were taken from other claims
    -- instead, and quantity still includes them (ADR 88).
    written_off_elsewhere integer     not null,
    promised    integer     not null, -- to the customers on an allocation's list
    promised_at timestamptz not null,
    created_at  timestamptz not null,
    updated_at  timestamptz not null,
    constraint stock_allotment_pkey primary key (sale_id, command_id),
    constraint stock_allotment_state_is_known
        check (state in ('OPEN', 'RETURNED', 'REJECTED', 'FORGONE')),
    constraint stock_allotment_quantity_is_positive
        check (quantity >= 0 and returned >= 0 and written_off >= 0 and taken >= 0
               and quantity + returned + written_off + taken > 0),
    constraint stock_allotment_elsewhere_is_not_negative check (written_off_elsewhere >= 0),
    constraint stock_allotment_price_is_positive check (price > 0),
    constraint stock_allotment_has_its_units
        check (state not in ('OPEN', 'RETURNED')
               or product_id is not null and quantity is not null and price is not null
                  and remaining is not null and remaining between 0 and quantity)
);

create unique index stock_allotment_once_per_sale on stock_allotment (sale_id)
    where state <> 'REJECTED';
create index stock_allotment_open on stock_allotment (product_id) where state = 'OPEN';

-- Units that are set aside for a sale and not in its allotment yet. They count as held. Rows
-- change under the lock of the product's stock row, and are deleted when the sale ends.
create table stock_earmark (
    sale_id    uuid    primary key,
    product_id uuid    not null references stock (product_id),
    command_id text    not null,
    version    integer not null, -- of the sale's plan
    requested  integer not null, -- 0 once the sale has its allotment
    units      integer not null, -- more than requested if more were received for the sale
    behind     bigint  not null, -- backorders up to this backorder_seq get missing units first
    constraint stock_earmark_units_are_not_negative check (requested >= 0 and units >= 0)
);

create index stock_earmark_product on stock_earmark (product_id);

-- The items of offers of several wines, except for the first, which has the id of its offer.
create table offer_item (
    sale_id  uuid primary key,
    offer_id uuid not null
);

-- Module pos

create index product_sku on product (ltrim(lower(sku), '0'));
create index product_barcode on product (ltrim(barcode, '0'));

-- The differences that were recorded for a product, and its latest count. Rows change under the lock
-- of the product's stock row. They are kept as long as the ledger, so that no old file counts again.
create table stock_report (
    product_id uuid        not null references stock (product_id) on delete cascade,
    kind       text        not null,
    reference  text        not null, -- of a count, the time that was stated
    quantity   integer     not null,
    at         timestamptz not null, -- when the units were sold or counted
    constraint stock_report_pkey primary key (product_id, kind, reference),
    constraint stock_report_kind_is_known check (kind in ('DIFFERENCES', 'COUNT'))
);

create unique index stock_report_one_count on stock_report (product_id) where kind = 'COUNT';
create index stock_report_at on stock_report (product_id, at);

-- Module replenishment

-- The requests to the supplier. A product has at most one that is OPEN or ORDERED.
create table replenishment (
    id              uuid        primary key,
    product_id      uuid        not null references product (id),
    quantity        integer     not null,
    delivered       integer     not null default 0,
    status          text        not null,
    attempts        integer     not null default 0, -- requests sent to the supplier
    last_error      text,
    next_attempt_at timestamptz not null, -- when an open request is next sent
    created_at      timestamptz not null,
    updated_at      timestamptz not null,
    constraint replenishment_quantity_is_positive check (quantity > 0),
    constraint replenishment_status_is_known
        check (status in ('OPEN', 'ORDERED', 'FULFILLED', 'FAILED')),
    constraint replenishment_is_fulfilled_when_delivered
        check ((status = 'FULFILLED') = (delivered >= quantity))
);

create unique index replenishment_one_in_progress on replenishment (product_id)
    where status in ('OPEN', 'ORDERED');
create index replenishment_next_attempt_at on replenishment (next_attempt_at) where status = 'OPEN';
create index replenishment_product on replenishment (product_id, id);

-- The supplier's deliveries. The id is the supplier's own, so a duplicate notice is counted once.
create table supplier_delivery (
    id               text        primary key,
    product_id       uuid        not null references product (id),
    quantity         integer     not null,
    replenishment_id uuid        references replenishment (id), -- absent if it was not requested
    at               timestamptz not null,
    constraint supplier_delivery_quantity_is_positive check (quantity > 0)
);

create index supplier_delivery_replenishment on supplier_delivery (replenishment_id);

-- Module advertisement

-- The products whose advertisement is suspended because they have run out.
create table ad_suspension (
    product_id      uuid        primary key references product (id),
    available_since timestamptz -- since when the product has stayed available; null while it is sold out
);

create index ad_suspension_available_since on ad_suspension (available_since);
