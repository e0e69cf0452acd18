-- An admission has changed in PostgreSQL: its units were sold or released, or some of them were released.
-- Each change is applied once; a sale can be released later. A rebuilt pool has a newer epoch and already
-- includes the change. `what` is HELD, SOLD or RELEASED, and `given_back` is the admission's total.
local person, ticket, quantity, given_back, what, code, epoch, writer, limit =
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

local function take_back(units)
  add(of(item, before == 'SOLD' and 'sold' or 'held'), -units)
  add(of(item, field(of(item, 'open')) == '0' and 'withdrawn' or 'free'), units)
end

local back_before = tonumber(redis.call('HGET', ENDED, ticket .. '|back') or '0')
local kept = quantity - math.max(given_back, back_before)
if given_back > back_before then
  redis.call('HSET', ENDED, ticket .. '|back', given_back)
  take_back(given_back - back_before)
end
if what == 'HELD' or what == before then
  return { 'DONE', serve_waitlists(writer, limit) }
end
redis.call('HSET', ENDED, ticket, what)
if code ~= '' then
  count(code)
end

local admission = admission_of(person, item)
local is_current = admission and admission.ticket == ticket and (admission.state ~= 'W' and admission.state ~= 'w')
if what == 'SOLD' then
  add(of(item, 'held'), -kept)
  add(of(item, 'sold'), kept)
  if is_current then
    admission.state = 'S'
    save(person, admission)
  end
  -- Fewer units can become free now, so the first person on the waitlist may have to leave it.
  return { 'DONE', serve_waitlists(writer, limit) }
end

take_back(kept)
if is_current then
  if code == 'refused' and admission.request ~= '' then
    -- The admission was never confirmed, so a retried request is decided again.
    redis.call('HDEL', ANSWERS, of(item, person) .. '|' .. admission.request)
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
