-- Holidays, pictures and settings.

update holiday_plan set (closed_at, open_at, message) = (select closed_at, open_at, message from format_1.holiday_plan);

insert into past_holiday (closed_at, open_at) select closed_at, open_at from format_1.past_holiday;

-- Nothing reads the time of the audit.
insert into audited_data_loss (service, noticed_at) select service, noticed_at from format_1.audited_rewind;

insert into shop_picture (name, type, content) select name, type, content from format_1.shop_picture;

-- The Markdown of content pages may link to the shop's releases.
update shop_settings
set document = jsonb_set(document::jsonb, '{content}',
    regexp_replace(document::jsonb ->> 'content', '[]][(]/events(?=[/?#)])', '](/sales', 'g')::jsonb)::text
where document::jsonb ->> 'content' is not null;

-- Converts the value of one section like the settings in force. The other sections keep their keys.
create function format_1.section_value(section text, value jsonb) returns jsonb
language sql immutable strict
return case section
    when 'TIMES_TO_PAY' then format_1.settings(jsonb_build_object('timesToPay', value)) -> 'timesToPay'
    when 'LIMITS' then format_1.settings(jsonb_build_object('limits', value)) -> 'limits'
    when 'WAYS_TO_PAY' then format_1.settings(jsonb_build_object('waysToPay', value)) -> 'paymentMethods'
    else value end;

insert into settings_change (version, section, value_before, value_after, changed_by, changed_by_name, changed_at)
select version,
    case section when 'LOOK' then 'BRANDING' when 'WAYS_TO_PAY' then 'PAYMENT_METHODS' else section end,
    format_1.section_value(section, value_before), format_1.section_value(section, value_after),
    changed_by, changed_by_name, changed_at
from format_1.settings_change;
