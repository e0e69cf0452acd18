-- An admission has changed in PostgreSQL: its units were sold or released, or some of them were released.
-- Each change is applied once; a sale can be released later. A rebuilt pool has a newer epoch and already
-- includes the change. `new_state` is HELD, SOLD or RELEASED, and `released_units` is the admission's total.
local person, ticket, quantity, released_units, new_state, code, epoch, writer, limit =
    ARGV[1], ARGV[2], tonumber(ARGV[3]), tonumber(ARGV[4]), ARGV[5], ARGV[6], ARGV[7], ARGV[8], tonumber(ARGV[9])
local item = tonumber(ARGV[10])
local state, current = unpack(redis.call('HMGET', POOL, 'state', 'epoch'))
if not state then
  return { 'NOT_READY' }
end
if current ~= epoch then
  return { 'DONE', {} }
end
local before = redis.call('HGET', ENDED, ticket)
if before == 'RELEASED' then
  return { 'DONE', {} }
end

local function release(units)
  add(of(item, before == 'SOLD' and 'sold' or 'held'), -units)
  add(of(item, field(of(item, 'open')) == '0' and 'withdrawn' or 'free'), units)
end

local released_before = tonumber(redis.call('HGET', ENDED, ticket .. '|released') or '0')
local remaining = quantity - math.max(released_units, released_before)
if released_units > released_before then
  redis.call('HSET', ENDED, ticket .. '|released', released_units)
  release(released_units - released_before)
end
if new_state == 'HELD' or new_state == before then
  return { 'DONE', serve_waitlists(writer, limit) }
end
redis.call('HSET', ENDED, ticket, new_state)
if code ~= '' then
  count(code)
end

local admission = admission_of(person, item)
local is_current = admission and admission.ticket == ticket and (admission.state ~= 'W' and admission.state ~= 'w')
if new_state == 'SOLD' then
  add(of(item, 'held'), -remaining)
  add(of(item, 'sold'), remaining)
  if is_current then
    admission.state = 'S'
    save(person, admission)
  end
  -- Fewer units can become free now, so the first person on the waitlist may have to leave it.
  return { 'DONE', serve_waitlists(writer, limit) }
end

release(remaining)
if is_current then
  if code == 'rejected' and admission.request ~= '' then
    -- The admission was never confirmed, so a retried request is decided again.
    redis.call('HDEL', RESULTS, of(item, person) .. '|' .. admission.request)
  end
  delete(person, admission)
elseif admission and before == 'SOLD' then
  admission.sold = tonumber(admission.sold) - quantity
  if admission.state == 'S' and admission.quantity == '0' then
    delete(person, admission)
  else
    save(person, admission)
  end
end
return { 'DONE', serve_waitlists(writer, limit) }
