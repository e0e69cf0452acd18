-- What people have typed about an order: a note, a message for the customer, or how a refund was settled. It is erased
-- when the customer's account is deleted. Both functions take a message or a cancellation.
create function has_free_text(value jsonb) returns boolean language sql immutable parallel safe
return value ->> 'note' is not null or value ->> 'message' is not null or value ->> 'settlement' <> '';

-- An empty settlement still says that staff have paid the refund.
create function without_free_text(value jsonb) returns jsonb language sql immutable parallel safe
return (value - 'note' - 'message')
       || case when value ->> 'settlement' is null then '{}'::jsonb else '{"settlement": ""}' end;

create function timeline_has_free_text(timeline jsonb) returns boolean language sql immutable parallel safe
return exists (select from jsonb_array_elements(timeline) as entry where has_free_text(entry -> 'message'));
