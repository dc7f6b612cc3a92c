// The Dutch texts for statements of work and credits.

export default {
  'reason.StatedTwice':
    'Deze persoon heeft al een verklaring voor deze periode, of deze mijlpaal of creditering loopt al. ' +
    'Trek die eerst in, of crediteer die.',
  'reason.TermsAmended':
    'De overeenkomst is intussen gewijzigd. ' +
    'De leverancier moet de verklaring opnieuw opstellen, onder de nieuwe voorwaarden.',
  'reason.NoSuchPeriod': 'Dit is geen periode van de overeenkomst, of ze is nog niet begonnen. Kies een andere.',
  'reason.AfterEnd':
    'Dit valt na het einde van de overeenkomst. Kies een eerdere periode of dag, of laat de overeenkomst verlengen.',
  'reason.AfterCutOff': 'Dat jaar is afgesloten. Alleen een wijziging die beide partijen tekenen kan het weer openen.',
  'reason.AboveAgreed':
    'Dit is meer dan er van de overeenkomst over is. Verklaar minder, of laat het maximum met een wijziging verhogen.',
  'reason.AboveYearBudget':
    'Van het jaarbudget van de opdrachtgever is te weinig over. ' +
    'Vraag de opdrachtgever het vast te stellen of te verhogen.',
  'reason.TooManyOpen': 'Deze overeenkomst heeft 200 open verklaringen. Laat er eerst een aantal tekenen of intrekken.',
  'reason.NotInFunction':
    'U hebt hiervoor niet de functie, bent uit dienst of bent afgemeld. ' +
    'Meld u opnieuw aan, of vraag een collega die de functie heeft.',
  'reason.BeyondMandate':
    'Dit gaat boven uw mandaat van {maximum:money} per verklaring. Vraag een collega met een hoger mandaat.',
  'reason.PreparerApproves': 'U hebt deze verklaring opgesteld, dus een collega moet haar goedkeuren.',
  'reason.WrongWorkState':
    'Een ander heeft een van deze verklaringen intussen afgehandeld. Laad de pagina opnieuw en kijk nog eens.',
  'reason.WrongVerdict':
    'Wat u tekende past niet bij deze verklaringen. Laad de pagina opnieuw en probeer het nog eens.',
  'reason.WrongItems': 'Dit is niets waard, of staat niet in de overeenkomst. Vul een aantal boven 0 in.',
  'reason.NotBilled':
    'Alleen wat gefactureerd en nog niet gecrediteerd is, kan worden gecrediteerd. ' +
    'Daarvóór kunt u de verklaring betwisten of intrekken.',
  'reason.AboveBilled': 'Dit is meer dan er van de factuurregel over is. Vul minder in.',
  'reason.BadQuantity': 'Vul een aantal in zoals 7,5 of 7:30; voor een mijlpaal een heel percentage.',
  'reason.NothingChosen': 'Vink minstens één verklaring aan waarvoor dit kan.',
  'reason.NotTheSupplier': 'Alleen de leverancier van deze overeenkomst verklaart werk en stelt crediteringen op.',
  'reason.OnlyCareLog':
    'Deze overeenkomst wordt vanuit het zorglog gefactureerd. Verklaringen typen of uploaden kan hier niet.',
  'reason.DisputeNeedsWords': 'Schrijf wat er mis is, zodat de leverancier het kan herstellen.',
  'reason.LinesMissing':
    'De regels zijn nooit verstuurd of zijn gewist, dus tekenen kan niet. ' +
    'De leverancier moet de verklaring opnieuw opstellen.',
  'reason.LinesUnreachable':
    'Het systeem van de leverancier levert de regels nu niet. Probeer het later opnieuw, of betwist de verklaring.',
  'reason.LinesDiffer':
    'De regels kloppen niet met deze verklaring, dus tekenen kan niet. De leverancier moet haar opnieuw opstellen.',
  'reason.LinesStillNeeded':
    'Deze regels horen bij een verklaring die nog open of nog niet gefactureerd is. Handel die eerst af.',
  'reason.ErasureWaits':
    'Een andere opdracht om regels te wissen wacht op een collega. Laat die eerst goedkeuren of afwijzen.',

  'orderKind.erase-worker': 'Regels over een medewerker wissen',
  'note.ErasesWorker': 'Wist de naam, dagen en uren van {worker} in {count} verklaringen.',
  'note.ErasesWorker.one': 'Wist de naam, dagen en uren van {worker} in één verklaring.',
  'note.WorkRemains':
    'Totalen, bedragen en facturen blijven bestaan, zonder naam. De andere partij houdt haar eigen kopie.',
  'dossier.Timesheets': 'Regels van verklaringen',
  'dossier.WorkNote': 'Toelichting bij een betwisting of een verzoek om creditering',
  'operation.ShowPeriod': 'Verklaringen bekeken',
  'operation.ListWork': 'Verklaringen opgesomd',
  'operation.ShowWorkForm': 'Een verklaring begonnen',
  'operation.DraftTyped': 'Getypte uren gecontroleerd',
  'operation.DraftUploaded': 'Geüploade uren gecontroleerd',
  'operation.PrepareStatements': 'Verklaringen opgesteld',
  'operation.DecideStatements': 'Een besluit over verklaringen getekend',
  'operation.AskForCredit': 'Om creditering gevraagd',
  'operation.EraseWorker': 'Het wissen van regels over een medewerker voorbereid',
};
