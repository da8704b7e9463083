"""The picture and the panels of a running cluster."""

from engine.model.cluster.moment import Moment
from engine.model.transitions import Model
from tui.view.cluster.details import Details
from tui.view.presenters import presenter_of


def details_of(model: Model, moment: Moment) -> Details:
    return (presenter_of(model.machine).details or Details)(model, moment)
