-- Moves everything of format 1 into its own schema. Extensions and Flyway's histories stay.
create schema format_1;

do $$
declare
    here constant oid := (select oid from pg_namespace where nspname = current_schema());
    move text;
begin
    for move in
        with movable (id, statement) as (
            -- A sequence that belongs to a column moves with its table.
            select oid, 'table ' || oid::regclass from pg_class
            where relnamespace = here and relname not like 'flyway\_schema\_history%'
              and (relkind in ('r', 'p', 'v', 'm')
                   or relkind = 'S' and not exists (
                       select from pg_depend
                       where classid = 'pg_class'::regclass and objid = pg_class.oid and deptype in ('a', 'i')))
            union all
            select oid, format('routine %I(%s)', proname, pg_get_function_identity_arguments(oid)) from pg_proc
            where pronamespace = here
            union all
            select oid, 'type ' || oid::regtype from pg_type where typnamespace = here and typtype in ('e', 'd'))
        select statement from movable
        where not exists (select from pg_depend where objid = id and deptype = 'e')
        -- Routines are named by the types of their arguments, so they move first.
        order by statement
    loop
        execute format('alter %s set schema format_1', move);
    end loop;
end $$;
