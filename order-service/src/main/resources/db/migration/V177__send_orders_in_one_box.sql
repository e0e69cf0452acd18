-- Orders that travel together have the id of the first of them here, which has its own id.
alter table customer_order add column box_id uuid;

create index customer_order_box on customer_order (box_id) where box_id is not null;

-- The tracking numbers of an order in capitals, without the spaces and hyphens that labels print.
create function plain_tracking_numbers(parcels jsonb) returns jsonb
    language sql immutable
    return translate(upper(jsonb_path_query_array(parcels, '$[*].trackingNumber ? (@ like_regex "^[0-9A-Za-z -]+$")')::text),
                     ' -', '')::jsonb;

create index customer_order_tracking_numbers on customer_order using gin (plain_tracking_numbers(parcels))
    where parcels is not null;
