-- The tables that every database has, and the functions that the later scripts share.
--
-- Not copied: outbox is empty, handled_offsets refers to topics that start anew, and version_guard
-- names migrations of format 1.

-- Renames a key of a JSON object. Any other value is returned as it is.
create function format_1.renamed(object jsonb, old_key text, new_key text) returns jsonb
language sql immutable
return case when jsonb_typeof(object) = 'object' and object -> old_key is not null
    then object - old_key || jsonb_build_object(new_key, object -> old_key)
    else object end;

-- Converts a JSON array of OfferedMethod.
create function format_1.offered_methods(offered jsonb) returns jsonb
language sql immutable strict
return (select coalesce(jsonb_agg(format_1.renamed(method, 'way', 'method') order by position), '[]')
        from jsonb_array_elements(offered) with ordinality as element (method, position));

-- Converts a JSON array of DeliveryZone. A VAT that was saved under 1.1.0 has no list of rate changes.
create function format_1.delivery_zones(zones jsonb) returns jsonb
language sql immutable strict
return (select coalesce(jsonb_agg(
            case when jsonb_typeof(zone -> 'vat') = 'object' and zone #>> '{vat,changes}' is null
                 then jsonb_set(zone, '{vat,changes}', '[]') else zone end order by position), '[]')
        from jsonb_array_elements(zones) with ordinality as element (zone, position));

-- Converts the JSON of ShopSettings, which may lack any section.
create function format_1.settings(document jsonb) returns jsonb
language sql immutable strict
return (select coalesce(jsonb_object_agg(
            case name when 'look' then 'branding' when 'waysToPay' then 'paymentMethods' else name end,
            case when name = 'timesToPay'
                     then format_1.renamed(section, 'reservationWindow', 'unattendedPaymentWindow')
                 when name = 'limits' then format_1.renamed(section, 'reservedUnitsMax', 'backorderUnitsMax')
                 when name = 'waysToPay' and jsonb_typeof(section -> 'offered') = 'array'
                     then jsonb_set(section, '{offered}', format_1.offered_methods(section -> 'offered'))
                 when name = 'delivery' and jsonb_typeof(section -> 'zones') = 'array'
                     then jsonb_set(section, '{zones}', format_1.delivery_zones(section -> 'zones'))
                 else section end), '{}')
        from jsonb_each(document) as entry (name, section));

insert into shop_settings (version, document)
select version, format_1.settings(document::jsonb)::text from format_1.shop_settings;

-- A retry of an earlier request must not create a second resource.
insert into idempotency_key (person, key, fingerprint, status, location, body, created_at)
select person, key, fingerprint, status, replace(location, '/api/events/', '/api/sales/'), body, created_at
from format_1.idempotency_key;

-- These are all redriven or discarded, so their payloads are only displayed.
insert into dead_letter (id, topic, consumer, record_partition, record_offset, record_sent_at, message_key,
    message_id, type, headers, payload, error, attempts, dead_lettered_at, status)
select id, topic, consumer, record_partition, record_offset, record_sent_at, message_key,
    message_id, type, headers, payload, error, attempts, given_up_at, status
from format_1.dead_letter;

insert into dead_letter_action (dead_letter_id, kind, actor, at, reason, error)
select dead_letter_id, kind, actor, at, reason, error from format_1.dead_letter_action order by id;

insert into column_choice (layout, titles_hash, columns, chosen_at)
select layout, titles_hash, columns, chosen_at from format_1.column_choice;

-- The identity keeps the cursors of integrations valid, and the heartbeats tell how long the shop was down.
update database_identity set (id, created_at) = (select id, created_at from format_1.database_identity);

insert into database_heartbeat (instance, writer, number, written_at)
select instance, writer, number, marked_at from format_1.database_mark;

insert into database_data_loss (id, lost_after, noticed_at, resolved_at, resolved_by, reason)
select id, lost_after, noticed_at, resolved_at, resolved_by, reason from format_1.database_rewind;
