-- Imports of wine lists, and what undoing them needs. A running import continues after the upgrade.

-- Converts a list of ImportRemark.
create function format_1.import_remarks(remarks jsonb) returns jsonb
    language sql immutable
    return (select coalesce(jsonb_agg(remark - 'fault' || jsonb_build_object('error', remark -> 'fault')
                                      order by position), '[]')
            from jsonb_array_elements(remarks) with ordinality listed (remark, position));

insert into product_import (
    id, status, waiting, created, changed, unchanged, skipped, as_drafts, undone, kept, started_at, ended_at,
    remarks)
select
    id, status, waiting, created, changed, unchanged, left_out, as_drafts, undone, kept, started_at, ended_at,
    (select coalesce(jsonb_agg(jsonb_set(remarked, '{remarks}', format_1.import_remarks(remarked -> 'remarks'))
                               order by position), '[]')
     from jsonb_array_elements(remarks) with ordinality listed (remarked, position))
from format_1.product_import;

insert into product_import_answer (titles_hash, question, answer)
select titles_hash, question, answer
from format_1.product_import_answer;

insert into product_import_batch (import_id, number, steps)
select import_id, number, steps
from format_1.product_import_batch;

insert into product_import_draft (id, import_id, step, photos, remarks)
select id, import_id, step, photos, format_1.import_remarks(remarks)
from format_1.product_import_draft;

-- The text that ProductSheet has for a field, such as tastingNote or nameKo, of a row of product.
create function format_1.sheet_cell(wine jsonb, field text) returns text
    language sql immutable
    return (select case
                when field = 'scores' then
                    (select string_agg(concat(score ->> 'critic', ' ', trim_scale((score -> 'points')::numeric),
                                              '/' || nullif(score ->> 'outOf', '100')), '; ' order by position)
                     from jsonb_array_elements(value) with ordinality listed (score, position))
                when jsonb_typeof(value) = 'array' then
                    array_to_string(array(select jsonb_array_elements_text(value)), '; ')
                when jsonb_typeof(value) = 'number' then trim_scale(value::numeric)::text
                else value #>> '{}' end
            from coalesce(wine -> lower(regexp_replace(field, '[A-Z]', '_\&', 'g')),
                          wine -> 'translations' -> lower(right(field, 2)) -> left(field, -2)) value);

-- Imports of 1.0.0 did not record the cells that they stored. A wine that has not changed since still
-- has them. Any other gets its former cells, so that an undo keeps what it has now and reports it as edited.
insert into product_import_wine (
    import_id, product_id, former_cells, fingerprint, held_back, stored_at, kept_reason, stored_cells)
select
    import_id, product_id, former_cells, fingerprint, held_back, stored_at, kept_because,
    coalesce(stored_cells,
             (select jsonb_object_agg(field, coalesce(format_1.sheet_cell(to_jsonb(p), field), ''))
              from format_1.product p,
                   jsonb_object_keys(former_cells || '{"bottleMl": "", "packSize": "", "price": ""}') field
              where p.id = product_id and p.updated_at <= stored_at),
             former_cells)
from format_1.product_import_wine;

-- The ids stay, because they order the photos of a wine.
insert into photo_download (
    id, import_id, product_id, address, host, state, attempts, due_at, is_leased, failure, http_status, hash)
overriding system value
select
    id, import_id, product_id, address, host, state, attempts, due_at, is_leased,
    case failure when 'REFUSED' then 'REJECTED' else failure end, http_status, hash
from format_1.photo_download;

select setval(pg_get_serial_sequence('photo_download', 'id'), max(id)) from photo_download;
