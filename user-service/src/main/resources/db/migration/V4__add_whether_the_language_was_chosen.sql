-- False while an account has the language that it was given when it was created for its owner.
alter table member add column locale_chosen boolean not null default true;

-- It is not known which staff have chosen their language, so none is taken to have done so.
update member set locale_chosen = false where role <> 'CUSTOMER' or unclaimed;
