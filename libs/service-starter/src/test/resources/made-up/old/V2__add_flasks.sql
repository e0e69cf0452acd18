insert into flask (tint, is_open) values ('RED', false), ('RED', false);
