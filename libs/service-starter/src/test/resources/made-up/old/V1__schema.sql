create type tint as enum ('RED');
create table database_mark (number bigint, marked_at timestamptz);
create table flask (id bigint generated always as identity primary key, tint tint, is_open boolean);
create function is_red(tint) returns boolean language sql return $1 = 'RED';
