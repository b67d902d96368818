import ca.uhn.hl7v2.*;
import ca.uhn.hl7v2.llp.MinLowerLayerProtocol;
import ca.uhn.hl7v2.model.*;
import ca.uhn.hl7v2.model.v25.datatype.*;
import ca.uhn.hl7v2.model.v25.message.*;
import ca.uhn.hl7v2.model.v25.segment.*;
import ca.uhn.hl7v2.protocol.ReceivingApplication;
import ca.uhn.hl7v2.util.Terser;
import ca.uhn.hl7v2.util.idgenerator.InMemoryIDGenerator;
import java.util.*;

/**
 * A HIS made of HAPI. It refuses a message that does not have the structure and the required fields of HL7 v2.5.
 * test/interop/hl7.test.ts describes its arguments and output.
 */
public class Hl7Peer implements ReceivingApplication<Message> {
  static final HapiContext HAPI = new DefaultHapiContext();
  static String charset;

  static void show(String... values) {
    System.out.println(String.join(" ", values));
  }

  static void checkStructure(Group group) throws HL7Exception {
    if (!((AbstractGroup) group).getNonStandardNames().isEmpty())
      throw new HL7Exception(group.getName() + " has misplaced segments");
    for (String name : group.getNames()) {
      var present = new ArrayList<Structure>();
      for (Structure part : group.getAll(name)) if (!part.isEmpty()) present.add(part);
      if (present.isEmpty() && group.isRequired(name)) throw new HL7Exception(name + " is missing");
      for (Structure part : present) {
        if (part instanceof Group inner) checkStructure(inner);
        else checkFields((Segment) part);
      }
    }
  }

  static void checkFields(Segment segment) throws HL7Exception {
    for (int field = 1; field <= segment.numFields(); field++)
      if (segment.isRequired(field) && segment.getField(field, 0).isEmpty())
        throw new HL7Exception(segment.getName() + "-" + field + " is missing");
  }

  static <M extends AbstractMessage> M create(Class<M> type, String code, String event) throws Exception {
    M message = HAPI.newMessage(type);
    message.initQuickstart(code, event, "P");
    new Terser(message).set("/MSH-3", "PEER");
    new Terser(message).set("/MSH-18", charset);
    return message;
  }

  static void fill(PID pid) throws HL7Exception {
    pid.getPatientIdentifierList(0).getIDNumber().setValue("P1");
    pid.getPatientIdentifierList(0).getAssigningAuthority().getNamespaceID().setValue("H");
    pid.getPatientIdentifierList(0).getIdentifierTypeCode().setValue("MR");
    pid.getPatientName(0).getFamilyName().getSurname().setValue("葉");
    pid.getPatientName(0).getGivenName().setValue("珅弢");
    pid.getDateTimeOfBirth().getTime().setValue("19800517");
    pid.getPhoneNumberHome(0).getTelephoneNumber().setValue("13800138000");
  }

  static void fill(SCH sch, TQ1 timing, String status) throws HL7Exception {
    sch.getFillerAppointmentID().getEntityIdentifier().setValue("A1");
    sch.getFillerStatusCode().getIdentifier().setValue(status);
    timing.getStartDateTime().getTime().setValue("202701060930");
  }

  static Message answer(Message request) throws Exception {
    Terser fields = new Terser(request);
    if (request instanceof QBP_Q21) {
      show("query", fields.get("/QPD-3-2"));
      RSP_K21 response = create(RSP_K21.class, "RSP", "K22");
      fill(response.getQUERY_RESPONSE().getPID());
      return response;
    }
    if (request instanceof SQM_S25) {
      show("schedule", fields.get("/QRD-9"));
      SQR_S25 response = create(SQR_S25.class, "SQR", "S25");
      fill(response.getSCHEDULE().getSCH(), response.getSCHEDULE().getTQ1(), "Booked");
      fill(response.getSCHEDULE().getPATIENT().getPID());
      return response;
    }
    if (request instanceof SRM_S01) {
      String event = fields.get("/MSH-9-2");
      show(event, fields.get("/PATIENT/PID-5"), fields.get(event.equals("S01") ? "/ARQ-5" : "/ARQ-2"));
      SRR_S01 response = create(SRR_S01.class, "SRR", event);
      var schedule = response.getSCHEDULE();
      fill(schedule.getSCH(), schedule.getTQ1(), event.equals("S04") ? "Cancelled" : "Booked");
      return response;
    }
    if (request instanceof ORU_R01) {
      String first = "/PATIENT_RESULT/ORDER_OBSERVATION/OBSERVATION(0)/OBX-";
      show("answers", fields.get("/PATIENT_RESULT/PATIENT/PID-5"), fields.get(first + "3-2"), fields.get(first + "5"),
          fields.get(first + "8"), fields.get("/PATIENT_RESULT/ORDER_OBSERVATION/OBSERVATION(2)/OBX-5"));
      return request.generateACK();
    }
    MDM_T02 note = (MDM_T02) request;
    FT text = (FT) note.getOBXNTE(0).getOBX().getObservationValue(0).getData();
    RP recording = (RP) note.getOBXNTE(2).getOBX().getObservationValue(0).getData();
    show("note", fields.get("/PID-5"), text.getValue().replace("\\.br\\", "/"), recording.getPointer().getValue());
    return request.generateACK();
  }

  public Message processMessage(Message request, Map<String, Object> metadata) throws HL7Exception {
    try {
      checkStructure(request);
      Message response = answer(request);
      new Terser(response).set("/MSA-1", "AA");
      new Terser(response).set("/MSA-2", new Terser(request).get("/MSH-10"));
      return response;
    } catch (Exception error) {
      show("invalid", error.toString());
      throw new HL7Exception(error);
    }
  }

  public boolean canProcess(Message request) {
    return true;
  }

  public static void main(String[] args) throws Exception {
    charset = args[2];
    HAPI.getParserConfiguration().setIdGenerator(new InMemoryIDGenerator());
    // With true, the character set is taken from MSH-18.
    HAPI.setLowerLayerProtocol(new MinLowerLayerProtocol(true));
    var server = HAPI.newServer(Integer.parseInt(args[0]), false);
    server.registerApplication(new Hl7Peer());
    server.startAndWait();

    ADT_A01 registration = create(ADT_A01.class, "ADT", "A04");
    fill(registration.getPID());
    ADT_A39 merge = create(ADT_A39.class, "ADT", "A40");
    fill(merge.getPATIENT().getPID());
    merge.getPATIENT().getMRG().getPriorPatientIdentifierList(0).getIDNumber().setValue("P2");
    SIU_S12 booking = create(SIU_S12.class, "SIU", "S12");
    fill(booking.getSCH(), booking.getTQ1(), "Booked");
    fill(booking.getPATIENT().getPID());
    ORU_R01 result = create(ORU_R01.class, "ORU", "R01");
    fill(result.getPATIENT_RESULT().getPATIENT().getPID());
    var order = result.getPATIENT_RESULT().getORDER_OBSERVATION();
    order.getOBR().parse("OBR|1||O1|CT");
    order.getOBR().getResultStatus().setValue("F");
    TX finding = new TX(result);
    finding.setValue("a|b^c&d");
    order.getOBSERVATION().getOBX().getValueType().setValue("TX");
    order.getOBSERVATION().getOBX().getObservationValue(0).setData(finding);

    var link = HAPI.newClient("127.0.0.1", Integer.parseInt(args[1]), false).getInitiator();
    for (Message message : List.of(registration, merge, booking, result, create(ORM_O01.class, "ORM", "O01"))) {
      ACK reply = (ACK) link.sendAndReceive(message);
      checkStructure(reply);
      show("ack", reply.getMSA().getAcknowledgmentCode().getValue());
    }
  }
}
