-- The text of a mail about an order as it was last sent, without its secrets. Rendering it again
-- would show the present deadline and the present settings.
alter table mail add column sent_text text;

-- The text names its customer. An empty one also keeps a mail that is being sent from storing its
-- text afterwards. This is a trigger, because an instance of version 1.0.0 may handle the deletion.
create function erase_sent_texts() returns trigger language plpgsql as $$
begin
    update mail
    set sent_text = ''
    where customer_id = new.id;
    return null;
end
$$;

create trigger customer_left
    after update of has_left on customer
    for each row when (new.has_left and not old.has_left)
    execute function erase_sent_texts();
