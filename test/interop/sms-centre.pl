# An SMS centre on Net::SMPP. It prints each whole message, confirms each part with a receipt, and sends the text back
# as the recipient's reply. Usage: perl sms-centre.pl PORT
use strict;
use warnings;
use Encode qw(decode);
use IO::Select;
use Net::SMPP;

binmode STDOUT, ':encoding(UTF-8)';
$| = 1;
my $listener = Net::SMPP->new_listen('127.0.0.1', port => $ARGV[0], smpp_version => 0x34, async => 1) or die $!;
my $sockets = IO::Select->new($listener);
my (%parts, $count);
print "ready\n";

sub submit {
  my ($session, $pdu) = @_;
  my $id = 1000 + ++$count;
  my %addresses = (source_addr => $pdu->{destination_addr}, destination_addr => '1069', async => 1);
  my ($bytes, $reference, $total, $position) = ($pdu->{short_message}, 0, 1, 1);
  die 'a part is too long, or is not UCS-2' if length $bytes > 140 || $pdu->{data_coding} != 8;
  (undef, $reference, $total, $position, $bytes) = unpack 'a3 C C C a*', $bytes if $pdu->{esm_class} & 0x40;
  $session->submit_sm_resp(seq => $pdu->{seq}, message_id => $id);
  my $receipt = "id:$id sub:001 dlvrd:001 submit date:2701010000 done date:2701010000 stat:DELIVRD err:000 text:";
  $session->deliver_sm(%addresses, esm_class => 4, short_message => $receipt) if $pdu->{registered_delivery};
  $parts{$reference}{$position} = $bytes;
  return if keys %{ $parts{$reference} } < $total;
  my $whole = join '', @{ delete $parts{$reference} }{ 1 .. $total };
  print "$pdu->{destination_addr} ", decode('UTF-16BE', $whole), "\n";

  # The reply has a 16-bit reference, is cut without regard to surrogate pairs, and arrives in reverse order.
  my @pieces = unpack '(a132)*', $whole;
  $session->deliver_sm(%addresses, esm_class => 0x40, data_coding => 8,
    short_message => pack('C3 n C2', 6, 8, 4, 4711, scalar @pieces, $_) . $pieces[$_ - 1]) for reverse 1 .. @pieces;
}

while (my @ready = $sockets->can_read) {
  for my $session (@ready) {
    if ($session == $listener) { $sockets->add(scalar $listener->accept); next }
    my $pdu = $session->read_pdu;
    if (!$pdu || $pdu->{cmd} == 6) { $sockets->remove($session); close $session }
    elsif ($pdu->{cmd} == 9) { $session->bind_transceiver_resp(seq => $pdu->{seq}, system_id => 'perl') }
    elsif ($pdu->{cmd} == 0x15) { $session->enquire_link_resp(seq => $pdu->{seq}) }
    elsif ($pdu->{cmd} == 4) { submit($session, $pdu) }
  }
}
