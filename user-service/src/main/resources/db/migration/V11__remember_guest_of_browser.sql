-- The guest that the browser was before this login. It proves that the browser placed that guest's orders.
alter table refresh_family add column former_guest_id uuid;
