-- Returns what the person has, without a change. Redis knows only the last ticket of a person. If that one
-- has ended, the result is OLDER, and PostgreSQL knows the earlier ones.
local state = field('state')
if not state or state == 'REBUILDING' or is_outdated(field('run')) then
  return { 'NOT_READY' }
end
local person, lot = ARGV[1], ARGV[2]
if state ~= 'CLOSED' and redis.call('ZSCORE', LOTS, lot) then
  return { 'IN_LOTTERY' }
end

-- An unpaid admission is shown before a sold one, and a later one before an earlier one.
local function rank(admission)
  return admission.number + (admission.state == 'H' and TICKETS_MAX or 0)
end

local admissions, shown, has_bought = admissions_of(person), nil, false
for _, it in ipairs(admissions) do
  if it.state == 'h' or (it.state == 'w' and waits(it)) then
    return { 'UNWRITTEN' }
  end
  if it.number ~= '0' and it.quantity ~= '0' and (not shown or rank(it) > rank(shown)) then
    shown = it
  end
  has_bought = has_bought or it.sold ~= '0'
end
local waitlists = positions(admissions)
if shown then
  -- With several items, later tickets may have replaced a part of what was admitted together.
  return { #items() == 1 and 'SAME' or 'PART', waitlists, pack(shown) }
end
if waitlists ~= '' then
  return { 'WAITLISTED', waitlists }
end
if has_bought then
  return { 'OLDER' }
end
local slot = slot_of(person)
return slot and { queued(slot, now) } or { 'NOT_ENTERED' }
